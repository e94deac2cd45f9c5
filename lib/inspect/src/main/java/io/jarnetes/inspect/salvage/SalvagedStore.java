package io.jarnetes.inspect.salvage;

import io.jarnetes.etcd.ctl.reader.Pair;
import io.jarnetes.etcd.ctl.reader.StoreReader;
import io.jarnetes.inspect.InspectException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The history that is left in the files of one cluster's members. */
public abstract class SalvagedStore implements StoreReader {
    public record Member(@Nullable Path database, @Nullable Path wal, boolean checksumWrong) {
        public Member(@Nullable Path database, @Nullable Path wal) {
            this(database, wal, false);
        }
    }

    public static SalvagedStore open(List<Member> members, Progress progress) {
        throw new InspectException("nothing can be salvaged");
    }

    public abstract Provenance provenance(Pair pair);

    public abstract Report report();
}
