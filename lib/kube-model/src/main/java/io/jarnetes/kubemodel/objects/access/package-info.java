/** Authentication and authorization: tokens, certificate requests, reviews and ClusterRoles. */
@NullMarked
package io.jarnetes.kubemodel.objects.access;

import org.jspecify.annotations.NullMarked;
