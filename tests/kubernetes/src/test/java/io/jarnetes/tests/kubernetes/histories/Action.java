package io.jarnetes.tests.kubernetes.histories;

import java.time.Duration;

/** A step of a {@link History}. */
sealed interface Action {

    /**
     * @param method PATCH sends a merge patch
     * @param body YAML
     */
    record Request(String method, String path, String body) implements Action {

        static Request create(String path, String body) {
            return new Request("POST", path, body);
        }

        static Request patch(String path, String body) {
            return new Request("PATCH", path, body);
        }

        static Request delete(String path) {
            return new Request("DELETE", path, "{}");
        }

        @Override
        public String toString() {
            return method + " " + path + " " + body.replaceAll("\\s+", " ");
        }
    }

    /** Waits until everything is at rest, and then lets this much time pass. */
    record Wait(Duration time) implements Action {
        @Override
        public String toString() {
            return "wait " + time.toSeconds() + " s";
        }
    }
}
