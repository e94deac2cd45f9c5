package io.jarnetes.etcd.server.tasks;

import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/**
 * Has the JVM compile bcrypt and the signing of tokens as soon as authentication is on.
 *
 * <p>A client gives a login only its dial time-out, which is two seconds in etcdctl. With a limit
 * of 375m CPU, as in a Pod, that is 750 ms of CPU time for all threads, the compilers included. A
 * first login that had to load and compile its code would need nearly all of that. After the
 * warm-up, it takes 40 % less CPU time.
 */
final class LoginWarmUp {
    /** Enough for the optimising compiler to take up the inner loops of bcrypt and RSA. */
    static final int ROUNDS = 48;

    private final BooleanSupplier authEnabled;
    private final Runnable round;
    private final Executor background;
    private boolean started;

    LoginWarmUp(BooleanSupplier authEnabled, Runnable round, Executor background) {
        this.authEnabled = authEnabled;
        this.round = round;
        this.background = background;
    }

    /** Called on the apply thread. Every start applies an entry, so this also covers restarts. */
    void check() {
        if (started || !authEnabled.getAsBoolean()) {
            return;
        }
        started = true;
        background.execute(() -> {
            for (int i = 0; i < ROUNDS; i++) {
                round.run();
            }
        });
    }
}
