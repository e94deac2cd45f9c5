package io.jarnetes.apiserver.server.lab;

import io.jarnetes.apiserver.server.errors.ApiException;
import io.jarnetes.apiserver.server.errors.ApiStatus;
import io.jarnetes.base.probe.RequestNotes;
import io.jarnetes.base.probe.RequestNotes.Kind;
import io.jarnetes.base.probe.RequestNotes.Note;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Adds what happens to one request to the {@link RequestNotes}. It is a scoped value, like {@link
 * RequestTrace}; outside of {@link #run}, the static methods do nothing.
 */
public final class RequestRecorder {
    private static final ScopedValue<RequestRecorder> CURRENT = ScopedValue.newInstance();

    /** The beginnings of messages that can't quote an object's content. */
    private static final String WITHOUT_CONTENT =
            "(admission|failed calling|Internal error occurred: failed calling) webhook \"[^\"]*\""
                    + "( denied the request)?"
                    + "|secrets( \"[^\"]*\")? is forbidden"
                    + "(: (User \".*|exceeded quota.*|ValidatingAdmissionPolicy '[^']*'))?";

    private static final String REDIRECT =
            ". To serve it from the test, call JarnetesCluster.redirectWebhooks";

    private final RequestNotes notes;
    private final String verb;
    private final String resource;
    private final String namespace;
    private final String name;
    private String user = "";

    /**
     * @param resource with its subresource, or the path of a request that has no resource
     */
    public RequestRecorder(
            RequestNotes notes, String verb, String resource, String namespace, String name) {
        this.notes = notes;
        this.verb = verb;
        this.resource = resource;
        this.namespace = namespace;
        this.name = name;
    }

    /**
     * Notes a refusal before the client gets it, so that a test that fails on it finds the note.
     */
    public void run(RequestTrace.Work work) throws Exception {
        try {
            ScopedValue.where(CURRENT, this)
                    .call(() -> {
                        work.run();
                        return this;
                    });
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
                    case 404 -> !verb.equals("create") || !name.isEmpty();
                    case 409, 410, 429, 503, 504 -> true;
                    default -> false;
                };
    }

    /** Lets work on another thread count for this thread's request. */
    public static Runnable inherited(Runnable work) {
        if (!CURRENT.isBound()) {
            return work;
        }
        RequestRecorder recorder = CURRENT.get();
        return () -> ScopedValue.where(CURRENT, recorder).run(work);
    }

    /** Names the user for whom this thread's request is authorized. */
    public static void identified(String user) {
        if (CURRENT.isBound()) {
            CURRENT.get().user = user;
        }
    }

    /** The request needs something that is missing here, or only simulated. */
    public static void missing(String warning) {
        if (CURRENT.isBound()) {
            RequestRecorder recorder = CURRENT.get();
            recorder.notes.warn(warning, recorder.request() + ": " + warning);
        }
    }

    /**
     * The request goes on without the answer of a webhook whose Pods are simulated.
     *
     * @param why must not quote the webhook's response, which may contain a Secret's values
     */
    public static void skipped(String webhook, String why) {
        if (CURRENT.isBound()) {
            RequestRecorder recorder = CURRENT.get();
            String text = "admission webhook \"" + webhook + "\" was skipped: " + why;
            recorder.notes.add(recorder.note(Kind.SKIPPED, text));
            recorder.notes.warn(text, recorder.request() + ": " + text + REDIRECT);
        }
    }

    /** The request needs a conversion webhook whose Pods are simulated. */
    public static void unconverted(String kind) {
        missing("the conversion webhook for " + kind + " has only simulated Pods" + REDIRECT);
    }

    /** The call of a webhook with the failure policy Ignore has failed. */
    public static void failedOpen(String webhook, String error) {
        if (CURRENT.isBound()) {
            RequestRecorder recorder = CURRENT.get();
            String text =
                    "admission webhook \"%s\" was skipped: its call failed, and its failurePolicy is Ignore"
                            .formatted(webhook);
            recorder.add(Kind.SKIPPED, error);
            recorder.notes.warn(text, recorder.request() + ": " + text);
        }
    }

    static void stored(long revision) {
        if (CURRENT.isBound()) {
            CURRENT.get().notes.stored(revision);
        }
    }

    private void add(Kind kind, String message) {
        notes.add(note(kind, resource.equals("secrets") ? withoutContent(message) : message));
    }

    private Note note(Kind kind, String text) {
        return new Note(kind, namespace, user, request(), text);
    }

    /** Webhooks, policies and decoders may quote the Secret that they refuse. */
    private static String withoutContent(String message) {
        Matcher safe = Pattern.compile(WITHOUT_CONTENT).matcher(message);
        String kept = safe.lookingAt() ? safe.group() : "refused";
        return kept.equals(message) ? kept : kept + " (the reason may quote the Secret)";
    }

    private String request() {
        return (verb + " " + resource + " " + name).strip()
                + (namespace.isEmpty() ? "" : " in " + namespace);
    }
}
