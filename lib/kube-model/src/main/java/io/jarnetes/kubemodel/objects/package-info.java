/**
 * Objects by kind, with a getter for each field that is read, so that each path is written only
 * once. A test checks each path against the schema of the API.
 *
 * <p>This package has the basic kinds, such as pods, nodes and namespaces. The other kinds are in
 * the packages below it, grouped by topic.
 *
 * <p>They read the tree of a {@link io.jarnetes.kubemodel.KubeObject} and copy nothing; whoever
 * changes an object edits a copy of its tree, which keeps fields that this program doesn't know.
 */
@NullMarked
package io.jarnetes.kubemodel.objects;

import org.jspecify.annotations.NullMarked;
