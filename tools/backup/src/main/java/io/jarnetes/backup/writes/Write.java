package io.jarnetes.backup.writes;

import io.jarnetes.backup.salvage.Marks;
import io.jarnetes.backup.values.Ref;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A write, as the page shows it. It has names of fields, but nothing of a Secret's values.
 *
 * @param key as printable text
 * @param event created, changed or deleted
 * @param time when the console saw it, in ms since 1970; null if it was read from etcd's history
 * @param stamp the latest time in the object's managedFields, which has whole seconds; null if it
 *     has none, or is deleted
 * @param owner the controlling owner, or the object that an Event is about
 * @param root the top of the chain of owners, or the object itself
 * @param noise whether it only says that somebody is still alive
 * @param salvage null unless the store is salvaged
 */
public record Write(
        long revision,
        String key,
        String event,
        @Nullable Long time,
        @Nullable Long stamp,
        @Nullable Ref object,
        @Nullable Ref owner,
        @Nullable Ref root,
        Author author,
        Requests.Command command,
        List<String> changed,
        @Nullable String note,
        boolean noise,
        @Nullable Marks salvage) {

    /** The same write with the author that the API server has seen, if it has. */
    public Write confirmedBy(Requests requests) {
        Requests.Request request =
                author.evidence().equals(Author.REQUEST) ? null : requests.at(revision);
        return request == null
                ? this
                : new Write(
                        revision,
                        key,
                        event,
                        time,
                        stamp,
                        object,
                        owner,
                        root,
                        author.confirmedBy(request),
                        request.command(),
                        changed,
                        note,
                        noise,
                        salvage);
    }
}
