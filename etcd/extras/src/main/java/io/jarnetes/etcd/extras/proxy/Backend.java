package io.jarnetes.etcd.extras.proxy;

import io.jarnetes.net.Urls;

/**
 * An address at which a member serves clients.
 *
 * @param secure whether it was given with {@code https}
 * @param priority backends with the lowest number are used as long as one of them answers
 * @param weight how often it is used, relative to others with the same priority
 */
public record Backend(String host, int port, boolean secure, int priority, int weight) {
    private static final int MAX_PORT = 65_535;

    /**
     * @param text {@code HOST:PORT}, with or without a scheme
     * @throws IllegalArgumentException if the text has another form
     */
    public static Backend of(String text) {
        String rest = text.replaceFirst("^[a-z]+://", "").replaceFirst("/.*$", "");
        int colon = rest.lastIndexOf(':');
        String host = colon < 0 ? "" : rest.substring(0, colon).replaceAll("^\\[|]$", "");
        String port = rest.substring(colon + 1);
        boolean number = colon >= 0 && port.matches("[0-9]{1,5}");
        if (!number || Integer.parseInt(port) > MAX_PORT) {
            throw new IllegalArgumentException("error parsing endpoint \"" + text + "\"");
        }
        boolean secure = text.startsWith("https://");
        return new Backend(host, Integer.parseInt(port), secure, 0, 0);
    }

    String address() {
        return Urls.hostPort(host, port);
    }

    @Override
    public String toString() {
        return address();
    }
}
