package io.jarnetes.launcher;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Runs a command several times in one JVM, so that {@code hack/bench growth} can measure an empty
 * control plane with warm code. One byte of input stops the command, and the next starts it again.
 */
final class Repeater {

    private Repeater() {}

    public static void main(String[] args) {
        Launcher.prepareProcess(List.of());
        int status;
        do {
            CompletableFuture<Void> stop =
                    CompletableFuture.runAsync(Repeater::awaitByte, Thread.ofPlatform()::start);
            status = Launcher.run(List.of(args), System.getenv(), stop);
            System.out.println("ended");
        } while (status == 0 && awaitByte());
        Runtime.getRuntime().halt(status);
    }

    /** Returns false when the caller is gone. */
    private static boolean awaitByte() {
        try {
            return System.in.read() >= 0;
        } catch (IOException e) {
            return false;
        }
    }
}
