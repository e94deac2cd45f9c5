package io.jarnetes.etcd.extras.v2http;

/** A request for members, users or roles is refused. */
final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient V2Answer answer;

    Refusal(V2Answer answer) {
        super(answer.body(), null, false, false);
        this.answer = answer;
    }

    Refusal(int status, String text) {
        this(V2Answer.message(status, text));
    }

    V2Answer answer() {
        return answer;
    }
}
