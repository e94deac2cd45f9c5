/** Publishes the API server's CA for pods to mount: in ConfigMaps, and as a ClusterTrustBundle. */
@NullMarked
package io.jarnetes.controllermanager.rootca;

import org.jspecify.annotations.NullMarked;
