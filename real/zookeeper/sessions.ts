import { Random, stream } from '../../src/base/random.ts'

const PATHS = [
  '/a',
  '/a',
  '/a',
  '/b',
  '/b',
  '/a/x',
  '/a/x',
  '/a/y',
  '/a/x/deep',
  '/b/x',
  '/ab',
  '/',
  '/a/n-0000000000',
  '/zookeeper',
]
const BAD_PATHS = ['a', '/a/', '//a', '/a/../b', '/a/.', '""']
const DATA = ['1', 'hello', '"two words"', "'single quoted'", '""', 'größe', '{"k":1}', 'x=y']
const ALICE = 'digest:alice:aYXlLOpEooaV1cRAvUL1fp9Qt7E='
const IDS = [
  'world:anyone',
  'world:anyone',
  'world:anyone',
  'auth:',
  ALICE,
  'ip:127.0.0.1',
  'ip:10.0.0.1',
  'ip:127.0.0.0/8',
]
const BAD_ACLS = ['world:nobody:r', 'digest:bob:r', 'ip:1.2.3:r', 'nonsense', 'x:y:r', 'world:anyone:rz']
const PERMS = ['cdrwa', 'cdrwa', 'crwda', 'r', 'ra', 'rw', 'cdr', 'wa', 'a']
const OLD_FORMS = ['rmr /a', 'ls2 /a', 'get /a true', 'ls /a true', 'stat /a true', 'delete /b 0', 'set /a old 7']
const MISUSE = ['get', 'set /a', 'create', 'ls', 'get -x /a', 'delete -v', 'setAcl /a', 'create -es /a/n-', 'set /a -5']
const RARE = [
  ...OLD_FORMS,
  ...MISUSE,
  'addauth nonsense x',
  'addauth ip 1.2.3.4',
  'create -t 500 /t',
  'deleteall /a -b 1',
  'create -s /a/',
]

/** A random zkCli session. Few paths make commands meet each other's znodes, watches and ACLs. */
export function randomSession(seed: number): string[] {
  const random = new Random(stream(seed, 'zkCli'))
  const path = (): string => random.pick(random.chance(0.03) ? BAD_PATHS : PATHS)
  const flags = (...names: string[]): string => names.map((name) => (random.chance(0.35) ? ` -${name}` : '')).join('')
  const version = (): string => (random.chance(0.25) ? ` -v ${random.int(4) - 1}` : '')
  const entry = (): string =>
    random.chance(0.08) ? random.pick(BAD_ACLS) : `${random.pick(IDS)}:${random.pick(PERMS)}`
  const acl = (): string => (random.chance(0.3) ? `${entry()},${entry()}` : entry())
  const content = (): string =>
    random.chance(0.3) ? '' : ` ${random.pick(DATA)}${random.chance(0.2) ? ` ${acl()}` : ''}`
  const kinds: readonly (readonly [weight: number, line: () => string])[] = [
    [10, () => `create ${path()}${content()}`],
    [4, () => `create${flags('e', 's', 'c') || ' -e'} ${path()}${content()}`],
    [3, () => `create -s${flags('e')} ${random.pick(['/a/n-', '/b/n-', '/n-'])}${content()}`],
    [5, () => `get${flags('s', 'w')} ${path()}`],
    [5, () => `set${flags('s')}${version()} ${path()} ${random.pick(DATA)}`],
    [5, () => `ls${flags('s', 'w', 'R')} ${path()}`],
    [4, () => `stat${random.pick(['', ' -w'])} ${path()}`],
    [4, () => `delete${version()} ${path()}`],
    [2, () => `deleteall ${path()}`],
    [3, () => `getAcl${flags('s')} ${path()}`],
    [3, () => `setAcl${flags('s', 'R')}${version()} ${path()} ${acl()}`],
    [2, () => `addauth digest ${random.pick(['alice:secret', 'alice:secret', 'alice:wrong', 'bob:pw'])}`],
    [1, () => `sync ${path()}`],
    [1, () => random.pick(['connect', 'close\nconnect', 'close\nls /\nconnect'])],
    [2, () => `getEphemerals${random.chance(0.5) ? '' : ` ${path()}`}`],
    [1, () => `getAllChildrenNumber ${path()}`],
    [3, () => `removewatches ${path()}${random.pick(['', ' -c', ' -d', ' -a', ' -l'])}`],
    [2, () => random.pick(RARE).replace(/nonsense x$/, '$&\nls /\nconnect')],
  ]
  const weighted = kinds.flatMap(([weight, line]) => Array.from({ length: weight }, () => line))
  return ['create /a 0', ...Array.from({ length: 40 }, () => random.pick(weighted)().split('\n')).flat()]
}
