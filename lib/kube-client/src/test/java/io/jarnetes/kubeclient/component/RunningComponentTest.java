package io.jarnetes.kubeclient.component;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.Failure;
import io.jarnetes.base.Failure.Kind;
import io.jarnetes.base.Invocation;
import io.jarnetes.base.ServerTime;
import io.jarnetes.base.log.Log;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class RunningComponentTest {
    private final RunningComponent component =
            new RunningComponent(Log.none(), "fatal") {
                @Override
                public void close() {}
            };

    private Failure reported() {
        List<Failure> failures = new ArrayList<>();
        Invocation invocation =
                new Invocation(
                        List.of(),
                        Map.of(),
                        System.out,
                        System.err,
                        new CompletableFuture<>(),
                        new ServerTime(),
                        _ -> {},
                        failures::add);
        assertThat(component.awaitExit(invocation)).isEqualTo(1);
        return failures.getFirst();
    }

    @Test
    void aLostLeaseIsPreferredToErrorsOfTheShutdown() {
        component.leaseLost("lost");
        component.supervisor().check(new AssertionError("closed"));
        assertThat(reported()).isEqualTo(new Failure(Kind.NO_ANSWER, "\"lost\""));
    }

    @Test
    void aFatalErrorIsACrashWhateverItSays() {
        component.supervisor().check(new AssertionError("does not answer"));
        assertThat(reported())
                .isEqualTo(new Failure(Kind.CRASH, "\"fatal\" err=\"does not answer\""));
    }
}
