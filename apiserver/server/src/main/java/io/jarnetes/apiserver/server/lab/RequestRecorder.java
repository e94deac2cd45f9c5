package io.jarnetes.apiserver.server.lab;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.formats.errors.ApiStatus;
import io.jarnetes.apiserver.server.endpoints.request.RequestInfo;
import io.jarnetes.base.probe.RequestNotes;
import io.jarnetes.base.probe.RequestNotes.Kind;
import io.jarnetes.base.probe.RequestNotes.Note;
import io.jarnetes.base.probe.Tap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A trace that also adds to the {@link RequestNotes}, which a Java test shows. */
final class RequestRecorder extends RequestTrace {

    /** Matches message prefixes that are safe to show, because they never quote an object. */
    private static final Pattern WITHOUT_CONTENT =
            Pattern.compile(
                    "(admission|failed calling|Internal error occurred: failed calling) webhook \"[^\"]*\""
                            + "( denied the request)?"
                            + "|secrets( \"[^\"]*\")? is forbidden"
                            + "(: (User \".*|exceeded quota.*|ValidatingAdmissionPolicy '[^']*'))?");

    private static final String REDIRECT =
            ". To serve it from the test, call JarnetesCluster.redirectWebhooks";

    private final RequestNotes notes;
    private String user = "";

    RequestRecorder(Tap tap, RequestInfo info, RequestNotes notes) {
        super(tap, info);
        this.notes = notes;
    }

    /**
     * Notes a refusal before the client gets it, so that a test that fails on it finds the note.
     */
    @Override
    public void run(Work work) throws Exception {
        try {
            super.run(work);
        } catch (ApiException refused) {
            if (!isRoutine(refused.status())) {
                add(Kind.DENIED, refused.status().message());
            }
            throw refused;
        }
    }

    /** Healthy controllers get these answers all the time. A webhook may choose any code. */
    private boolean isRoutine(ApiStatus status) {
        return !status.message().startsWith("admission webhook ")
                && switch (status.code()) {
                    case 404 -> !info.verb().equals("create") || !info.name().isEmpty();
                    case 409, 410, 429, 503, 504 -> true;
                    default -> false;
                };
    }

    @Override
    public void identified(String user, UnaryOperator<String> header, long arrivedNanos) {
        super.identified(user, header, arrivedNanos);
        this.user = user;
    }

    @Override
    public void missing(String warning) {
        notes.warn(warning, request() + ": " + warning);
    }

    @Override
    public void skipped(String webhook, String why) {
        String text = "admission webhook \"" + webhook + "\" was skipped: " + why;
        notes.add(note(Kind.SKIPPED, text));
        notes.warn(text, request() + ": " + text + REDIRECT);
    }

    @Override
    public void simulated(String webhook) {
        missing(webhook + " has only simulated Pods" + REDIRECT);
    }

    @Override
    public void failedOpen(String webhook, String error) {
        String text =
                "admission webhook \"%s\" was skipped: its call failed, and its failurePolicy is Ignore"
                        .formatted(webhook);
        add(Kind.SKIPPED, error);
        notes.warn(text, request() + ": " + text);
    }

    @Override
    public void stored(long sentNanos, long revision) {
        notes.stored(revision);
        super.stored(sentNanos, revision);
    }

    private void add(Kind kind, String message) {
        notes.add(note(kind, target().equals("secrets") ? withoutContent(message) : message));
    }

    private Note note(Kind kind, String text) {
        return new Note(kind, info.namespace(), user, request(), text);
    }

    /** Webhooks, policies and decoders may quote the Secret that they refuse. */
    private static String withoutContent(String message) {
        Matcher safe = WITHOUT_CONTENT.matcher(message);
        String kept = safe.lookingAt() ? safe.group() : "refused";
        return kept.equals(message) ? kept : kept + " (the reason may quote the Secret)";
    }

    /** The resource with its subresource, or the path of a request that has no resource. */
    private String target() {
        String resource = info.isResourceRequest() ? info.resource() : info.path();
        return info.subresource().isEmpty() ? resource : resource + "/" + info.subresource();
    }

    private String request() {
        return (info.verb() + " " + target() + " " + info.name()).strip()
                + (info.namespace().isEmpty() ? "" : " in " + info.namespace());
    }
}
