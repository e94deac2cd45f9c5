/** Persistent volumes, their claims, and storage classes. */
@NullMarked
package io.jarnetes.kubemodel.objects.storage;

import org.jspecify.annotations.NullMarked;
