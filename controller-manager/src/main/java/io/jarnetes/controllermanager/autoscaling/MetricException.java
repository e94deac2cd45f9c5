package io.jarnetes.controllermanager.autoscaling;

/** Why a metric gives no number of replicas, in upstream's words. */
final class MetricException extends Exception {

    private static final long serialVersionUID = 1;

    private final String problem;

    MetricException(String problem) {
        super(problem);
        this.problem = problem;
    }

    /**
     * @param context the text before the cause's message, with its separator
     */
    MetricException(String context, Exception cause) {
        this(context + cause.getMessage());
        initCause(cause);
    }

    @Override
    public String getMessage() {
        return problem;
    }
}
