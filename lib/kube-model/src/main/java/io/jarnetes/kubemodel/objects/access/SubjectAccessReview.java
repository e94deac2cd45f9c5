package io.jarnetes.kubemodel.objects.access;

import io.jarnetes.kubemodel.KubeObject;

/** The answer to the question whether a user may do something. */
public final class SubjectAccessReview extends KubeObject {

    public SubjectAccessReview(KubeObject object) {
        super(object);
    }

    public boolean allowed() {
        return flag("status", "allowed");
    }
}
