package io.jarnetes.apiserver.server.registry;

/** Something that a write has allocated outside of its object, such as an IP address. */
public interface Reservation {

    /** For kinds that allocate nothing. */
    Reservation NOTHING =
            new Reservation() {
                @Override
                public void commit() {}

                @Override
                public void rollBack() {}

                @Override
                public void abandon() {}
            };

    /** The object has been stored. */
    void commit();

    /** The object hasn't been stored, so the allocation is released. */
    void rollBack();

    /**
     * The object may have been stored or not, so nothing is released, now or later. A leak is
     * repaired, but an address that two objects have is not.
     */
    void abandon();

    default void settle(boolean stored) {
        if (stored) {
            commit();
        } else {
            rollBack();
        }
    }
}
