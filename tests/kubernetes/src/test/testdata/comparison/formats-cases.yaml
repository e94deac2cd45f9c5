# The cases of FormatsComparisonTest.
# A probe is: the kinds of the values $a, $b and $c | the format of $a | expressions
probes: |
  id       | bsonobjectid
  base64   | byte
  cidr     | cidr
  card     | creditcard
  date     | date
  time     | date-time
  period   | duration
  mail     | email
  color    | hexcolor
  color    | rgbcolor
  name     | hostname
  name     | k8s-short-name
  name     | k8s-long-name
  ip       | ipv4
  ip       | ipv6
  isbn     | isbn
  isbn     | isbn10
  isbn     | isbn13
  mac      | mac
  id       | ssn
  url      | uri
  uuid     | uuid
  uuid     | uuid3
  uuid     | uuid4
  uuid     | uuid5
  base64   | byte      | '%x'.format([$a])
  date     | date      | $a
  time     | date-time | $a, $a.getHours()
  period   | duration  | int($a)
  base64 date time || format.byte().validate($a).orValue([]), format.date().validate($b).orValue([]), format.datetime().validate($c).orValue([])
  url uuid || format.uri().validate($a).orValue([]), format.uuid().validate($b).orValue([])
  nameFormat name || size(format.named($a).value().validate($b).orValue([]))
  integer || int($a), string(double(int($a)))
  integer || uint($a), string(double(uint($a)))
  integer || timestamp(int($a))
  integer || '%x %o %b'.format([int($a), int($a), int($a)])
  integer integer || int($a) / int($b), int($a) % int($b), int($a) * int($b)
  integer double || int($a) < double($b), int($a) > double($b), dyn(int($a)) == double($b)
  double || string(double($a)), double($a)
  double || int(double($a)), uint(double($a))
  double double || [double($a), double($b)].min(), [double($a), double($b)].max(), [double($a), double($b)].isSorted(), [double($a), double($b)].sum()
  index || duration(dyn(int($a)))
  bool || bool($a)
  clause double || $a.format([double($b)])
  clause text || $a.format([$b])
  duration || duration($a), duration($a).getHours(), duration($a).getMinutes(), duration($a).getSeconds(), duration($a).getMilliseconds()
  duration duration || int(duration($a) + duration($b)), int(duration($a) - duration($b))
  time || timestamp($a), int(timestamp($a)), timestamp($a).getDayOfYear(), timestamp($a).getDayOfWeek(), timestamp($a).getMilliseconds()
  time duration || timestamp($a) + duration($b), timestamp($a) - duration($b)
  time time || timestamp($a) == timestamp($b), timestamp($a) < timestamp($b), timestamp($a) - timestamp($b)
  zone || timestamp(1720000000).getHours($a), timestamp(1720000000).getMinutes($a), timestamp(0).getDate($a)
  text || $a.trim(), $a.lowerAscii(), $a.upperAscii(), size($a), size(bytes($a)), strings.quote($a)
  text part || $a.split($b), $a.replace($b, '-'), $a.indexOf($b), $a.lastIndexOf($b), $a.contains($b), $a < $b
  text part index || $a.split($b, int($c)), $a.replace($b, '-', int($c))
  text part index || $a.indexOf($b, int($c)), $a.lastIndexOf($b, int($c))
  text index || $a.substring(int($b)), $a.charAt(int($b))
  text index index || $a.substring(int($b), int($c))
  text regexp || $a.matches($b)
  text regexp || $a.find($b), $a.findAll($b), $a.findAll($b, 2)
  letters loops || $a.findAll($b)
  url || isURL($a), url($a).getScheme(), url($a).getHost(), url($a).getHostname(), url($a).getPort(), url($a).getEscapedPath(), url($a).getQuery()
  ip || string(ip($a)), ip.isCanonical($a), ip($a).family(), ip($a).isUnspecified(), ip($a).isLoopback(), ip($a).isGlobalUnicast(), ip($a).isLinkLocalUnicast(), ip($a).isLinkLocalMulticast()
  cidr || string(cidr($a)), string(cidr($a).masked()), string(cidr($a).ip()), cidr($a).prefixLength()
  cidr ip || cidr($a).containsIP($b)
  cidr cidr || cidr($a).containsCIDR($b)
  quantity || sign(quantity($a)), string(quantity($a).asApproximateFloat()), quantity($a).isInteger()
  quantity quantity || quantity($a).compareTo(quantity($b)), quantity($a) == quantity($b), quantity($a).add(quantity($b)).isInteger(), string(quantity($a).sub(quantity($b)).asApproximateFloat())
  quantity index || quantity($a).add(int($b)).asInteger()
  version || semver($a).major(), semver($a).minor(), semver($a).patch()
  version version || semver($a, true).compareTo(semver($b, true)), isSemver($a)

# Examples of each kind, and the pieces of its syntax that EdgeValues inserts.
values:
  base64:
    examples: ['', YQ==, YWI=, YWJj, YWJjZB==, +/+/]
    tokens: = == / A AAAA
  bool:
    examples: ['true', 'False', t, '0']
    tokens: T 1
  card:
    examples: [4111 1111 1111 1111, 5500-0000-0000-0004, '340000000000009', '30000000000004', '6011000000000004', '4000000000006']
    tokens: x 5
  cidr:
    examples: [10.1.2.3/8, 0.0.0.0/0, 10.1.2.3/32, '::/0', 'fe80::1/127', '::ffff:1.2.3.4/120']
    tokens: '/ : 0 %a'
  clause:
    examples: ['%s', '%f', '%.0f', '%.2f%%', '%e', '%.20e', '%x', '%d']
    tokens: '% . s f X'
  color:
    examples: ['#a1F', 00ff00, 'rgb(0,99,255)', 'rgb( 200 , 10 , 249 )']
    tokens: '# , ) fff %'
  date:
    examples: ['2024-02-29', '1900-02-28', '0000-01-01', '9999-12-31']
    tokens: T Z 1
  double:
    examples: ['0', '-0.0', '2.5', '1.005', '-1234567.125', '1e21', '1e-7', '2e23', '1.7976931348623157e308', '5e-324', '9007199254740992', '9223372036854775807', '0x1.8p1', inf, -Infinity, NaN]
    tokens: e p d f 0x _ .
  duration:
    examples: ['0', 1500ms, -1.5s, 1h2m3.000000004s, .5us, 2562047h47m16.854775807s, -9223372036854775808ns, 99999h59m59.999999999s]
    tokens: h m s µs μs d 9
  id:
    examples: [0123456789abcdef01234567, 123-45-6789, 123 45 6789]
    tokens: g 1
  index:
    examples: ['-1', '0', '1', '2', '3', '4', '7', '4294967296', '9223372036854775807', '-9223372036854775807']
  integer:
    examples: ['0', '-1', '+7', '9007199254740993', '9223372036854775807', '-9223372036854775808', '18446744073709551615', '253402300799', '-62135596800']
    tokens: 0x u L
  ip:
    examples: [10.1.2.3, 0.0.0.0, 127.0.0.1, 255.255.255.255, 224.0.0.1, 169.254.0.1, '::', '::1', 'fe80::1', 'ff02::1', '1:0:0:2:0:0:0:3', '1:2:3:4:5:6:7::', '::ffff:1.2.3.4', '1:2:3:4:5:6:1.2.3.4']
    tokens: ': :: :0 .1 0 000 % %eth0 ['
  isbn:
    examples: [1-234-56789-X, '1111111111', 978 1 234 56789 7]
    tokens: X x
  letters:
    examples: [aab, abab, baaac, abcabc]
    tokens: a b c
  loops:
    examples: ['(a|ab)(c|bc)?', '(a*)*b?', '(|a)+', '(a|b*?){2,}', '(?:a?b??){1,3}', '(?U)(a+|b)*c?', '(?:a*|b)*']
    tokens: a b * + ? | () (a|) (?:b*) {0} {2} ^ $ \b
  mac:
    examples: ['00:1a:2b:3c:4d:5e', 00-1a-2b-3c-4d-5e-6f-70, 001a.2b3c.4d5e, 0000.1111.2222.3333.4444.5555.6666.7777.8888.9999]
    tokens: ': :00 :00:00 .0000 g'
  mail:
    examples: [a.b@c.io, 'Ann B. <a@b>', '"a \" b"@c', 'a@b (Ann (x))', 'team: a@b;', 'a@[10.0.0.1]', '=?utf-8?q?a?= <a@b>', '=?koi8-r?b?YQ==?= <a@b>', '"A" (x) <ü@b>']
    tokens: '@ < > " ( ) (x) \ , ; : ..'
  name:
    examples: [a, a-b, my-host, a.example.com, bücher.de, 1.2.3.4, a.io/b, aaaaaaaaaabbbbbbbbbbccccccccccddddddddddeeeeeeeeeeffffffffffggg]
    tokens: .io - $ / aaaaaaaaaabbbbbbbbbbccccccccccddddddddddeeeeeeeeeeffffffffff.
  nameFormat:
    examples: [dns1123Label, dns1123Subdomain, dns1035Label, qualifiedName, labelValue, dns1123LabelPrefix, dns1123SubdomainPrefix, dns1035LabelPrefix]
  part:
    examples: ['', a, b, aa, ',', 😀, "\uff5e"]
  period:
    examples: [1h30m, 30d, 22 ns, 2 weeks 1 Day, -1.5d, P1DT2H, 5 µs, 3 millis, 9223372036854775807w]
    tokens: y hr wk sec s μ
  quantity:
    examples: ['0', '1', '1.0', 1000m, -1.5Gi, 100Ti, 8Ei, -9Ei, 0.1n, 1.1k, 9E, '1e3', '12E-9', '999999999999999999', '9223372036854775807']
    tokens: i K m . + -
  regexp:
    examples: ['', 'b*', '^a.c$', '(?i)[k-s]+|ß', '(?m)^\w*$', '(?s:.)\z', '\pL\p{^Lu}', '[\p{Greek}\PN]', '[^\d\s-]', '[]a[:^alpha:]]', '\Qa.\E?', '(?P<n>a)|(?<n>b)', '\x61|\x{1F600}|\142', '(a{10}){0,100}', '\Bb{1,}?', '(?i)\W|ǆ|ı']
    tokens: '( ) [ ] { } {2} {,2} * + ? | \ ^ $ - (?i) (?-i: (?= \1 \C \Z \pZ \pS [:word:] &&'
  text:
    examples: ['', abc, 'a,,b,', aaa, 😀a😀, "\u00a0a\u0085", "\x1fa\u2007\v", "a\nb\r\n", "ſK\u212aİıiẞǅσς", "\u9fef\u200b\ufeff", 'a.1 "\', NaN]
    tokens: a b B ,
  time:
    examples: ['2024-02-29T03:04:05Z', '2024-02-29T05:04:05+02:00', '1969-12-31T23:59:59.999999999-00:30', '0001-01-01T00:00:00Z', '9999-12-31T23:59:59,5+24:00']
    tokens: 'T Z z : .1 9'
  url:
    examples: ['https://u:p@a.io:80/b%2Fc/?d=1&d=a+b&e#f', 'http://[fe80::1%25en0]:1/', '/a b/{c}', //a/b, 'mailto:a@b', 'file:///a', 'x://ü.de:', '*', 'https://a?b=%41;c&=']
    tokens: ': / // ? # @ % %20 %zz \ [ ] | " < ! &'
  uuid:
    examples: [01234567-89ab-3def-0123-456789abcdef, 01234567-89ab-4def-8123-456789abcdef, 0123456789ab5defb123456789abcdef]
    tokens: '{ g c'
  version:
    examples: [1.2.3, 1.2.3-rc.1, 1.2.3-rc.a+b.01, 1.2.3-10, v01.2, '1', 18446744073709551615.0.0]
    tokens: v . - + .0
  zone:
    examples: ['', UTC, Z, '+02:00', '-0:30', '5:45', '+02', UTC+2, '25:61']
    tokens: ': .. 9'
