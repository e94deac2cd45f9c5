package io.jarnetes.apiserver.server;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.Collections;
import org.jspecify.annotations.Nullable;

/** The address at which clients reach this server, chosen by upstream's rule. */
record AdvertiseAddress(InetAddress host) {

    /**
     * The given address. Without one, it is the address that the server listens on, unless that is
     * a wildcard or loopback; then the first address of this host that isn't loopback, or else
     * loopback.
     */
    static AdvertiseAddress choose(@Nullable InetAddress given, InetAddress bind) {
        if (given != null && !given.isAnyLocalAddress()) {
            return new AdvertiseAddress(given);
        }
        if (!bind.isAnyLocalAddress() && !bind.isLoopbackAddress()) {
            return new AdvertiseAddress(bind);
        }
        InetAddress found = firstOfHost();
        return new AdvertiseAddress(found == null ? InetAddress.getLoopbackAddress() : found);
    }

    private static @Nullable InetAddress firstOfHost() {
        try {
            for (NetworkInterface each :
                    Collections.list(NetworkInterface.getNetworkInterfaces())) {
                if (!each.isUp() || each.isLoopback()) {
                    continue;
                }
                for (InetAddress address : Collections.list(each.getInetAddresses())) {
                    if (address instanceof Inet4Address && !address.isLinkLocalAddress()) {
                        return address;
                    }
                }
            }
        } catch (IOException e) {
            // The interfaces can't be read, so loopback has to do.
        }
        return null;
    }
}
