/** Services, their endpoints, and the address ranges of Services. */
@NullMarked
package io.jarnetes.kubemodel.objects.networking;

import org.jspecify.annotations.NullMarked;
