package io.jarnetes.etcd.storage.bbolt;

import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A transaction: a snapshot of the file and, in a writing transaction, its changes. */
public final class Tx implements AutoCloseable {
    private final Db db;
    private final Meta meta;
    private final boolean writable;
    private final Bucket root;
    private final List<Node> placed = new ArrayList<>();
    private long highWater;
    private volatile boolean closed;

    Tx(Db db, Meta meta, boolean writable) {
        this.db = db;
        this.meta = meta;
        this.writable = writable;
        this.highWater = meta.highWater();
        this.root = Bucket.root(this, meta.root(), meta.sequence());
    }

    /** Whether this transaction may change anything. */
    public boolean writable() {
        return writable;
    }

    /** The version that is read or, in a writing transaction, created. */
    public long id() {
        return writable ? meta.txid() + 1 : meta.txid();
    }

    /** The logical size in bytes, which is also the size of {@link #writeTo}. */
    public long size() {
        return highWater * pageSize();
    }

    /** A top-level bucket, or null. */
    public @Nullable Bucket bucket(byte[] name) {
        return root.bucket(name);
    }

    /** A top-level bucket, which is created if there is none. */
    public Bucket createBucketIfNotExists(byte[] name) {
        return root.createBucketIfNotExists(name);
    }

    /** The names of the top-level buckets, in order. */
    public Cursor cursor() {
        return root.cursor();
    }

    /** Writes the whole file as this read transaction sees it; returns the bytes written. */
    public long writeTo(WritableByteChannel target) {
        return SnapshotBytes.writeTo(this, target);
    }

    /**
     * Reads from the file as this read transaction sees it, for a snapshot that is streamed; stops
     * when the buffer is full or at {@link #size()}.
     */
    public void read(long position, ByteBuffer target) {
        SnapshotBytes.read(this, position, target);
    }

    /**
     * Makes the changes durable and visible, and closes the transaction. After a failure the Db
     * refuses all further writes.
     */
    public void commit() {
        requireWritable();
        closed = true;
        db.commit(this);
    }

    /** Drops the changes and closes the transaction. */
    public void rollback() {
        requireOpen();
        closed = true;
        if (writable) {
            db.rollback();
        } else {
            db.readers().release(meta);
        }
    }

    /** Rolls back unless committed or rolled back before. */
    @Override
    public void close() {
        if (!closed) {
            rollback();
        }
    }

    Bucket root() {
        return root;
    }

    Meta meta() {
        return meta;
    }

    Db db() {
        return db;
    }

    int pageSize() {
        return meta.pageSize();
    }

    long highWater() {
        return highWater;
    }

    /** A tree page of the version that this transaction began with. */
    Page page(long id) {
        return db.pages().treePage(id, meta.highWater());
    }

    /** Frees the pages of a node, if it has any. */
    void free(Node node) {
        if (node.pageId != 0) {
            db.freelist().free(node.pageId, node.pages);
            node.pageId = 0;
            node.pages = 0;
        }
    }

    void free(Page page) {
        db.freelist().free(page.id(), page.pages());
    }

    /** Assigns new pages to a node, which are written at the end of the commit. */
    void place(Node node) {
        node.pages = Math.toIntExact((node.sizeBytes() + pageSize() - 1) / pageSize());
        node.pageId = allocate(node.pages);
        placed.add(node);
    }

    long allocate(int pages) {
        long id = db.freelist().allocate(pages);
        if (id == 0) {
            id = highWater;
            highWater += pages;
            db.freelist().grew(id, pages);
        }
        return id;
    }

    List<Node> placed() {
        return placed;
    }

    /** The meta page that completes this transaction once its other pages are written. */
    Meta nextMeta(long freelistPage) {
        return new Meta(pageSize(), root.rootId(), root.sequence(), freelistPage, highWater, id());
    }

    /**
     * Unchanged bytes of the file. The meta pages among them belong to the newest version, not to
     * this one.
     */
    MemorySegment raw(long offset, long size) {
        return db.pages().bytes(offset, size);
    }

    void requireOpen() {
        if (closed) {
            throw new IllegalStateException("the transaction is closed");
        }
    }

    void requireWritable() {
        requireOpen();
        if (!writable) {
            throw new IllegalStateException("the transaction is for reading only");
        }
    }
}
