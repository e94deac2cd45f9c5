package io.jarnetes.etcd.server.tasks;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class LoginWarmUpTest {

    @Test
    void runsOnceInTheBackgroundWhenAuthenticationIsOn() {
        AtomicBoolean enabled = new AtomicBoolean();
        AtomicInteger rounds = new AtomicInteger();
        List<Runnable> background = new ArrayList<>();
        LoginWarmUp warmUp =
                new LoginWarmUp(enabled::get, rounds::incrementAndGet, background::add);

        warmUp.check();
        assertThat(background).isEmpty();

        enabled.set(true);
        warmUp.check();
        warmUp.check();
        assertThat(rounds).hasValue(0);
        background.forEach(Runnable::run);
        assertThat(rounds).hasValue(LoginWarmUp.ROUNDS);
    }
}
