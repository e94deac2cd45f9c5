package io.jarnetes.apiserver.server.registry.core.services;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.server.registry.Reservation;
import io.jarnetes.apiserver.server.storage.etcd.StorageException;
import java.util.ArrayList;
import java.util.List;

/** What one write of a Service has allocated, and what it releases once the Service is stored. */
final class ServiceReservation implements Reservation {

    private final ClusterIps addresses;
    private final NodePorts ports;
    final List<String> takenAddresses = new ArrayList<>();
    final List<Integer> takenPorts = new ArrayList<>();
    final List<String> oldAddresses = new ArrayList<>();
    final List<Integer> oldPorts = new ArrayList<>();

    ServiceReservation(ClusterIps addresses, NodePorts ports) {
        this.addresses = addresses;
        this.ports = ports;
    }

    @Override
    public void commit() {
        release(oldAddresses, oldPorts);
    }

    @Override
    public void rollBack() {
        release(takenAddresses, takenPorts);
    }

    @Override
    public void abandon() {
        List.of(takenAddresses, takenPorts, oldAddresses, oldPorts).forEach(List::clear);
    }

    /** Never changes the request's response: what can't be released is left to the repair. */
    private void release(List<String> freeAddresses, List<Integer> freePorts) {
        // A request that has timed out is interrupted, and etcd's client would give up at once.
        boolean interrupted = Thread.interrupted();
        try {
            freeAddresses.forEach(addresses::release);
            ports.release(freePorts);
        } catch (ApiException | StorageException e) {
            // etcd doesn't answer. ServiceRepair finds and reports the leak.
        } finally {
            freeAddresses.clear();
            freePorts.clear();
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
