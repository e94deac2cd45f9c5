package io.jarnetes.tests.simulation.cluster;

import io.jarnetes.etcd.raft.message.ConfChange;
import io.jarnetes.etcd.raft.message.ConfChangeType;
import io.jarnetes.etcd.raft.message.ConfState;
import io.jarnetes.etcd.raft.message.Entry;
import io.jarnetes.etcd.raft.message.EntryType;
import io.jarnetes.etcd.raft.message.HardState;
import io.jarnetes.etcd.raft.message.Snapshot;
import io.jarnetes.etcd.server.apply.Stores;
import io.jarnetes.etcd.server.driver.DurableLog;
import io.jarnetes.etcd.storage.alarm.AlarmStore;
import io.jarnetes.etcd.storage.backend.Backend;
import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.tests.simulation.cluster.PatchedClasses.Patch;
import io.jarnetes.tests.simulation.cluster.checks.Command;
import io.jarnetes.tests.simulation.cluster.storage.UnsyncedDisk;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongFunction;
import java.util.stream.Collectors;

/** Faults that the simulation must find, which proves that its checks work. */
enum PlantedFault {
    NONE,

    /** The log is never synced, so that a crash loses acknowledged entries. */
    SKIP_FDATASYNC {
        @Override
        Sabotage sabotage() {
            return new Sabotage() {
                @Override
                Disk disk(Disk disk) {
                    return new UnsyncedDisk(disk);
                }
            };
        }
    },

    /** The vote is never saved. */
    FORGET_VOTE {
        @Override
        Sabotage sabotage() {
            return new Sabotage() {
                @Override
                DurableLog log(DurableLog log) {
                    return new Forwarding(log) {
                        @Override
                        public void save(HardState state, List<Entry> entries) {
                            boolean empty = state.isEmpty();
                            HardState voteless = new HardState(state.term(), 0, state.commit());
                            super.save(empty ? state : voteless, entries);
                        }
                    };
                }
            };
        }
    },

    /**
     * A leader commits entries of any term that a quorum has. This is done by patching a class when
     * it is loaded.
     */
    COMMIT_OLD_TERM {
        @Override
        LongFunction<Report> runner() {
            return new PatchedClasses(Patch.COMMIT_OLD_TERM).runner();
        }
    },

    /** Answers are sent before the write that they acknowledge. */
    ANSWER_BEFORE_SYNC {
        @Override
        Sabotage sabotage() {
            return new Sabotage() {
                @Override
                DurableLog log(DurableLog log) {
                    return new OneBehind(log);
                }
            };
        }
    },

    /** One member skips a membership change. */
    DROP_CONF_CHANGE {
        @Override
        Sabotage sabotage() {
            return new Sabotage() {
                @Override
                boolean dropsConfChange(long member) {
                    return member == 1;
                }
            };
        }
    },

    /** A restart takes every addition of a known id as made, and so gives a learner a vote. */
    REPLAY_REFUSED_ADDITION {
        @Override
        Sabotage sabotage() {
            return new Sabotage() {
                @Override
                ConfState startsWith(ConfState recovered, List<Entry> replayed) {
                    Set<Long> voters = new TreeSet<>(recovered.voters());
                    replayed.stream()
                            .filter(entry -> entry.type() == EntryType.CONF_CHANGE)
                            .map(entry -> ConfChange.unmarshal(entry.data()))
                            .filter(change -> change.type() == ConfChangeType.ADD_NODE)
                            .map(ConfChange::nodeId)
                            .filter(recovered.learners()::contains)
                            .forEach(voters::add);
                    List<Long> learners =
                            recovered.learners().stream()
                                    .filter(id -> !voters.contains(id))
                                    .toList();
                    return new ConfState(
                            List.copyOf(voters), learners, List.of(), List.of(), false);
                }
            };
        }
    },

    /** On all members alike, a refused grant of a lease that exists changes its stored time. */
    REFUSED_GRANT_IS_STORED {
        @Override
        Sabotage sabotage() {
            return new Sabotage() {
                @Override
                void refused(Command command, Stores stores) {
                    if (command instanceof Command.Admin admin && admin.request().hasLeaseGrant()) {
                        var grant = admin.request().getLeaseGrant();
                        stores.lessor().checkpoint(grant.getID(), grant.getTTL());
                    }
                }
            };
        }
    },

    /** A member keeps its own users and roles when it installs a leader's snapshot. */
    SNAPSHOT_KEEPS_USERS {
        @Override
        Sabotage sabotage() {
            return new Sabotage() {
                @Override
                void restored(Stores stores, Backend old) {
                    stores.auth().restore(old);
                }
            };
        }
    },

    /** A member forgets the alarms when it installs a leader's snapshot. */
    SNAPSHOT_CLEARS_ALARMS {
        @Override
        Sabotage sabotage() {
            return new Sabotage() {
                @Override
                void restored(Stores stores, Backend old) {
                    AlarmStore alarms = stores.alarms();
                    alarms.get(AlarmStore.AlarmType.NONE)
                            .forEach(alarm -> alarms.deactivate(alarm.memberId(), alarm.type()));
                }
            };
        }
    },

    /** Reads are served without a quorum's confirmation. */
    READ_WITHOUT_QUORUM {
        @Override
        Sabotage sabotage() {
            return new Sabotage() {
                @Override
                boolean readsWithoutQuorum() {
                    return true;
                }
            };
        }
    },

    /** A watcher begins one revision too late after reconnecting. */
    LOSE_WATCH_EVENT {
        @Override
        Sabotage sabotage() {
            return new Sabotage() {
                @Override
                long resumesAt(long revision) {
                    return revision + 1;
                }
            };
        }
    };

    Sabotage sabotage() {
        return new Sabotage();
    }

    /** Runs seeds with this fault planted; several threads may call it. */
    LongFunction<Report> runner() {
        return seed -> new Simulation(seed, sabotage()).run();
    }

    /** The fault's name on the command line. */
    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static PlantedFault of(String word) {
        for (PlantedFault fault : values()) {
            if (fault.word().equals(word)) {
                return fault;
            }
        }
        throw new IllegalArgumentException(
                "no fault \""
                        + word
                        + "\"; there are: "
                        + Arrays.stream(values())
                                .map(PlantedFault::word)
                                .collect(Collectors.joining(" ")));
    }

    private static class Forwarding implements DurableLog {
        private final DurableLog log;

        Forwarding(DurableLog log) {
            this.log = log;
        }

        @Override
        public void save(HardState state, List<Entry> entries) {
            log.save(state, entries);
        }

        @Override
        public void sync() {
            log.sync();
        }

        @Override
        public void saveSnapshot(Snapshot snapshot) {
            log.saveSnapshot(snapshot);
        }

        @Override
        public void release(long index) {
            log.release(index);
        }

        @Override
        public void close() {
            log.close();
        }
    }

    /** Delays each save until the next one. */
    private static final class OneBehind extends Forwarding {
        private HardState state = HardState.EMPTY;
        private List<Entry> entries = List.of();

        OneBehind(DurableLog log) {
            super(log);
        }

        @Override
        public void save(HardState newState, List<Entry> newEntries) {
            super.save(state, entries);
            state = newState;
            entries = newEntries;
        }

        @Override
        public void saveSnapshot(Snapshot snapshot) {
            save(HardState.EMPTY, List.of());
            super.saveSnapshot(snapshot);
        }
    }
}
