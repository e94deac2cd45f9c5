package io.jarnetes.etcd.storage.auth;

import org.jspecify.annotations.Nullable;

/** Makes and reads the tokens that stand for a password login; see {@link TokenProviders}. */
public interface TokenProvider {
    /** Called when authentication is turned on. */
    void enable();

    /** Called when authentication is turned off; invalidates all tokens. */
    void disable();

    /**
     * The part of a token that is generated before the proposal; empty if tokens have no such part.
     */
    String tokenPrefix();

    /**
     * The token of a login. All members do this when they apply the login, and must produce the
     * same token, or one that all of them accept.
     *
     * @param prefix the replicated result of {@link #tokenPrefix}
     * @param applyIndex the index of the login's entry
     */
    String assign(String prefix, long applyIndex, String username, long authRevision);

    /** The user that a token stands for; null if there is none. */
    @Nullable AuthInfo info(String token, long authRevision);

    /** The index that must be applied before {@link #info} can know a token; 0 for none. */
    long requiredIndex(String token);

    /** Invalidates a user's tokens. */
    void invalidateUser(String username);

    /** Does the slow work of a login, if there is any, without giving anybody a token. */
    default void warmUp() {}
}
