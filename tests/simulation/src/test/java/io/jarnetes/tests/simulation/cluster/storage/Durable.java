package io.jarnetes.tests.simulation.cluster.storage;

import io.jarnetes.etcd.storage.backend.MemoryFile;
import io.jarnetes.etcd.storage.disk.SimulatedDisk;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** A member's disks: everything that is left of it after a crash. */
public final class Durable {
    private SimulatedDisk disk = new SimulatedDisk();
    private MemoryFile database = new MemoryFile();

    /** Databases that were received with a leader's snapshots, by index. */
    private final TreeMap<Long, MemoryFile> received = new TreeMap<>();

    public SimulatedDisk disk() {
        return disk;
    }

    public MemoryFile database() {
        return database;
    }

    public void receive(long index, MemoryFile file) {
        received.put(index, file);
    }

    /**
     * Replaces the database with the one of a received snapshot; returns false if there is none.
     */
    public boolean takeReceived(long index) {
        MemoryFile file = received.remove(index);
        received.headMap(index).clear();
        if (file == null) {
            return false;
        }
        database = file;
        return true;
    }

    /** Simulates a power failure; returns what was lost. */
    public SimulatedDisk.Losses crash(RandomGenerator random) {
        disk = disk.crash(random);
        return disk.losses();
    }
}
