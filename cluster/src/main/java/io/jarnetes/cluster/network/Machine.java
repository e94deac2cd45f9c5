package io.jarnetes.cluster.network;

import io.jarnetes.cluster.text.UserException;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** The addresses of this machine. */
public final class Machine {

    private record Found(InetAddress address, int rank, int index) {
        boolean isIpv6() {
            return address instanceof Inet6Address;
        }
    }

    private Machine() {}

    /**
     * The addresses that other machines can use, the likeliest first: IPv4 before IPv6, and the
     * interface of the default route before bridges and tunnels. Interfaces that are down come
     * last.
     */
    static List<String> addresses() {
        String routed = defaultInterface();
        List<Found> found = new ArrayList<>();
        try {
            for (NetworkInterface each :
                    Collections.list(NetworkInterface.getNetworkInterfaces())) {
                int rank = each.getName().equals(routed) ? 0 : each.isUp() ? 1 : 2;
                each.inetAddresses()
                        .filter(address ->
                                !address.isLoopbackAddress() && !address.isLinkLocalAddress())
                        .forEach(address -> found.add(new Found(address, rank, each.getIndex())));
            }
        } catch (SocketException e) {
            throw UserException.because("the addresses of this machine can't be read", e);
        }
        return found.stream()
                .sorted(
                        Comparator.comparing(Found::isIpv6)
                                .thenComparing(Found::rank)
                                .thenComparing(Found::index))
                .map(each -> NetUtil.toAddressString(each.address()))
                .distinct()
                .toList();
    }

    /** Empty if there is no default route, or if this isn't Linux. */
    private static String defaultInterface() {
        try {
            return Files.readAllLines(Path.of("/proc/net/route")).stream()
                    .map(line -> line.split("\t", -1))
                    .filter(fields -> fields.length > 1 && fields[1].equals("00000000"))
                    .map(fields -> fields[0])
                    .findFirst()
                    .orElse("");
        } catch (IOException e) {
            return "";
        }
    }
}
