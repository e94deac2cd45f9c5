package io.jarnetes.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.log.Log;
import io.jarnetes.base.probe.Problem;
import io.jarnetes.console.raft.MemberFault;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class FindingsTest {

    @Test
    void theClusterIsExaminedOnRequestAndOnceForAllTabs() throws IOException {
        AtomicLong looks = new AtomicLong();
        AtomicLong nanos = new AtomicLong();
        List<MemberFault> faults = new CopyOnWriteArrayList<>();
        Findings findings =
                new Findings(
                        () ->
                                List.of(
                                        new Problem(
                                                "look " + looks.incrementAndGet(),
                                                List.of(),
                                                List.of())),
                        () -> List.copyOf(faults),
                        nanos::get);
        try (Tab tab = new Tab(true, Log.none(), _ -> List.of(findings))) {
            assertThat(tab.error("other")).isEqualTo("not-found");
            assertThat(looks).hasValue(0);
            tab.get("findings");
            assertThat(tab.get("findings").at("/findings/0/cause").asString()).isEqualTo("look 1");
            nanos.addAndGet(Duration.ofMinutes(1).toNanos());
            assertThat(tab.get("findings").at("/findings/0/cause").asString()).isEqualTo("look 2");

            faults.add(new MemberFault("etcd-1", "cut"));
            assertThat(tab.get("findings").toString()).contains("look 3", "etcd-1");
        }
    }
}
