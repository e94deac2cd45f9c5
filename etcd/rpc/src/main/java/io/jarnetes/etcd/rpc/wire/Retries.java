package io.jarnetes.etcd.rpc.wire;

import io.jarnetes.etcd.proto.ErrorTexts;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a client tries again, and after which pause. Both of our clients follow Go's, except
 * where this table says otherwise.
 *
 * {@snippet :
 *                   Go's clientv3                 etcdctl                 API server
 * repeat a read     Unavailable, 100 attempts     the same                30 attempts
 * repeat a write    if no member acted on it      the same                the same
 * grant a lease     repeated like a read          the same                a write
 * reopen a watch    Unavailable, Internal         also Canceled, OK       also ResourceExhausted
 * "no leader"       ends a watch that needs one   the same                the watch moves on
 * a stuck member    keeps its share of calls      the same                is probed, and avoided
 * renew a lease     after any error, until it     the same, and at the    doesn't renew
 *                   has expired                   next member if silent
 * redial a member   after 1 s, growing to 120 s   when a call begins,     every second
 *                                                 once a second at most
 * log in again      before each stream, and       only if the token is    has no password
 *                   if the token is refused       refused
 * }
 *
 * <p>Like Go's client, etcdctl also repeats a lease's revocation and a move of the leader. Unlike
 * it, etcdctl repeats the deletion of its own lock's key, which does no harm.
 *
 * <p>We redial sooner, because a member that is back may soon be the only healthy one. We log in
 * less often, because a login needs a quorum and can get stuck at a member that is cut off.
 */
public final class Retries {
    private static final long FIRST_PAUSE_MILLIS = 20;

    /** Short, or a call could time out although a member has just started. */
    private static final long LONGEST_PAUSE_MILLIS = 500;

    private static final int MAX_DOUBLINGS = 5;
    private static final long SPARE_REDIAL_MILLIS = 1_000;

    private Retries() {}

    /**
     * Whether a failed call may be sent again.
     *
     * @param harmless whether the call only reads, or it is certain that no member has acted on it
     * @param members how many members the client knows
     */
    public static boolean mayRepeat(
            Code code, @Nullable String description, boolean harmless, int members) {
        return (code == Code.UNAVAILABLE && harmless) || isForAnotherMember(description, members);
    }

    /**
     * Whether a stream that a member or its connection has ended may be opened again. Any failure
     * that isn't temporary or specific to one member ends it for good.
     */
    public static boolean mayReopen(Code code, @Nullable String description, int members) {
        return switch (code) {
            case UNAVAILABLE, INTERNAL, CANCELED, OK -> true;
            default -> isForAnotherMember(description, members);
        };
    }

    private static boolean isForAnotherMember(@Nullable String description, int members) {
        return ErrorTexts.LEARNER.equals(description) && members > 1;
    }

    /**
     * Whether a member has refused a request, without acting on it, for want of a valid token.
     *
     * @param description of a status, or the reason of a canceled watch, which ends with one
     */
    public static boolean needsLogin(String description) {
        return description.endsWith(ErrorTexts.INVALID_TOKEN)
                || description.endsWith(ErrorTexts.OLD_AUTH_REVISION)
                || description.endsWith(ErrorTexts.USER_EMPTY);
    }

    /**
     * The pause before the next attempt.
     *
     * @param earlierPauses how many there were since the last success
     */
    public static long pauseMillis(int earlierPauses) {
        return Math.min(
                LONGEST_PAUSE_MILLIS, FIRST_PAUSE_MILLIS << Math.min(earlierPauses, MAX_DOUBLINGS));
    }

    /**
     * The pause before a member is dialed again.
     *
     * @param othersServe whether another member is connected, so that no call waits for this one
     */
    public static long redialMillis(boolean othersServe, int earlierPauses) {
        return othersServe ? SPARE_REDIAL_MILLIS : pauseMillis(earlierPauses);
    }
}
