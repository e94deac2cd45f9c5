/** An operator that keeps a Deployment for each Website. The folder deploy has its manifests. */
package example;
