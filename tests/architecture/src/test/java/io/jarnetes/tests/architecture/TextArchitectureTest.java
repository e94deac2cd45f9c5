package io.jarnetes.tests.architecture;

import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.targetOwner;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.jarnetes.pki.SigningRequests;
import java.security.cert.CertificateFactory;
import java.security.spec.EncodedKeySpec;
import org.bouncycastle.pkcs.PKCS10CertificationRequest;

/** One input has one parser. With the same options, ArchUnit imports the classes only once. */
@ArchTag("slow")
@ArchTag("integration")
@AnalyzeClasses(
        packages = "io.jarnetes",
        importOptions = {ImportOption.DoNotIncludeTests.class, ArchitectureTest.NoTestJars.class})
class TextArchitectureTest {
    @ArchTest
    static final ArchRule textImportsNoOtherModule =
            noClasses()
                    .that()
                    .resideInAPackage("io.jarnetes.text..")
                    .should()
                    .dependOnClassesThat()
                    .resideOutsideOfPackages(
                            "io.jarnetes.text..",
                            "java..",
                            "javax..",
                            "org.jspecify..",
                            "org.bouncycastle..",
                            "org.yaml.snakeyaml.reader");

    @ArchTest
    static final ArchRule osNeedsOnlyTheJdk =
            noClasses()
                    .that()
                    .resideInAPackage("io.jarnetes.os..")
                    .should()
                    .dependOnClassesThat()
                    .resideOutsideOfPackages("io.jarnetes.os..", "java..", "org.jspecify..");

    @ArchTest
    static final ArchRule onlyTextParsesCertificatesAndKeys =
            noClasses()
                    .that()
                    .resideOutsideOfPackage("io.jarnetes.text.pem")
                    .should()
                    .dependOnClassesThat()
                    .belongToAnyOf(CertificateFactory.class)
                    .orShould()
                    .dependOnClassesThat()
                    .areAssignableTo(EncodedKeySpec.class)
                    .orShould()
                    .dependOnClassesThat()
                    .resideInAnyPackage(
                            "org.bouncycastle.openssl..", "org.bouncycastle.util.io.pem..");

    @ArchTest
    static final ArchRule oneClassParsesSigningRequests =
            noClasses()
                    .that()
                    .doNotBelongToAnyOf(SigningRequests.class)
                    .should()
                    .callConstructorWhere(
                            targetOwner(assignableTo(PKCS10CertificationRequest.class)));
}
