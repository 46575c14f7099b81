/**
 * Keeps the files that a visit uses, or on request all of them. The build puts the constants below before this code and
 * writes it beside the page as `sw.js`; it is a classic script and imports nothing.
 *
 * All releases share one cache, because a file's name says what is in it. The stored page decides which release opens
 * offline, so it is replaced only when the files of the next one are there. A phone keeps a tab open for weeks, so
 * the page talks to the newest worker, even while that waits and an earlier one serves.
 */
/** A file's address relative to the page, a name for it that outlasts releases, and the indexes of its static imports. */
declare const FILES: readonly (readonly [file: string, part: string, ...imports: number[]])[]
/** The indexes of the files that every visit keeps. The first is the page's entry script. */
declare const ALWAYS: readonly [number, ...number[]]
declare const BYTES: OfflineCopy['bytes']
declare const VERSION: string

const worker = self as unknown as ServiceWorkerGlobalScope
const PAGE = worker.registration.scope
const ADDRESSES = FILES.map(([file]) => PAGE + file)
const ENTRY = FILES[ALWAYS[0]]?.[0] ?? ''

/** Another folder of the same host may hold a copy of its own. */
const PREFIX = `netsplit ${PAGE} `
const NAME = `${PREFIX}files`
/** This release's page, kept until the files of earlier releases are deleted. */
const NEXT_PAGE = `${PAGE}?page=${VERSION}`
/** Holds `begun` or `whole` if the visitor has asked for the whole copy. */
const WISH = `${PAGE}?wish`
/** Holds `FILES` of the last release that was installed. */
const LIST = `${PAGE}?list`

/** A network that says nothing for this long is as good as none. */
const PATIENCE_MS = 3_000
const DOWNLOAD_MS = 120_000
/** Chrome ends a worker whose event lasts five minutes. A longer copy lives on the page's requests for its status. */
const EVENT_MS = 240_000
const PARALLEL_DOWNLOADS = 6

let copying: Promise<void> | null = null
let hasRoom = true

worker.addEventListener('install', (event) =>
  event.waitUntil(navigator.locks.request(NAME, { mode: 'shared' }, install)),
)
worker.addEventListener('activate', (event) => event.waitUntil(worker.clients.claim()))
worker.addEventListener('message', (event) => {
  const heard = hear(event.data as ToServiceWorker, event.ports[0])
  event.waitUntil(Promise.race([heard, after(EVENT_MS, undefined)]))
})
worker.addEventListener('fetch', (event) => {
  const { request } = event
  if (request.method !== 'GET') return
  if (isPage(request)) event.respondWith(networkFirst(request, PAGE))
  else if (isHashed(request.url)) event.respondWith(cacheFirst(event))
  else if (ADDRESSES.includes(request.url)) event.respondWith(networkFirst(request, request.url))
})

/** Renews what the visitor had. If that fails, the earlier release stays, and the browser tries again at the next visit. */
async function install(): Promise<void> {
  const page = await fetch(PAGE, { cache: 'no-cache' })
  if (!(await page.clone().text()).includes(ENTRY)) throw new Error('The host serves the page of another release')
  await put(NEXT_PAGE, page)
  if (await hadWholeCopy()) await copyAll()
  else await keepAll(withImports(await usedBefore()))
  await put(LIST, Response.json(FILES))
}

/** Releases up to 1.2.0 kept every file, each release in a cache of its own. */
async function hadWholeCopy(): Promise<boolean> {
  const pages = await Promise.all((await olderCaches()).map((cacheName) => find(PAGE, cacheName)))
  return pages.some(Boolean) || (await textAt(WISH)) === 'whole'
}

async function usedBefore(): Promise<number[]> {
  const before = JSON.parse((await textAt(LIST)) ?? '[]') as typeof FILES
  const kept = await keptAddresses()
  const parts = new Set(before.flatMap(([file, part]) => (kept.has(PAGE + file) ? [part] : [])))
  return FILES.flatMap(([, part], index) => (parts.has(part) ? [index] : []))
}

function withImports(indexes: readonly number[]): string[] {
  const all = new Set(indexes)
  for (const index of all) for (const next of FILES[index]?.slice(2) ?? []) all.add(Number(next))
  return ADDRESSES.filter((_, index) => all.has(index))
}

async function hear(message: ToServiceWorker, answer: MessagePort | undefined): Promise<void> {
  if (message.type === 'used') return await keepUsed(message.addresses)
  const copied = message.type === 'copy' && copyAll().catch(() => undefined)
  answer?.postMessage(await statusOfCopy())
  await copied
}

/** Takes what was loaded before this worker had control from the browser's HTTP cache. */
async function keepUsed(addresses: readonly string[]): Promise<void> {
  const used = addresses.map((address) => ADDRESSES.indexOf(address))
  const hasOpened = used.includes(ALWAYS[0])
  await keepAll(withImports(hasOpened ? [...used, ...ALWAYS] : used))
  if (!hasOpened || !(await isNewest())) return
  if (await storePage()) await deleteOutdated()
  if ((await textAt(WISH)) === 'begun') await copyAll()
}

const isNewest = async () => (await textAt(LIST)) === JSON.stringify(FILES) && !(await isInstalling())

/** Whether any release is. Before Firefox 133, a worker's `registration.installing` is always null. */
const isInstalling = async () => (await navigator.locks.query()).held?.some(({ name }) => name === NAME)

function copyAll(): Promise<void> {
  const copy = async () => {
    hasRoom = true
    if ((await textAt(WISH)) === undefined) await put(WISH, new Response('begun'))
    await keepAll(ADDRESSES)
    await storePage()
    await put(WISH, new Response('whole'))
  }
  return (copying ??= copy().finally(() => (copying = null)))
}

async function statusOfCopy(): Promise<OfflineCopy> {
  const isCopying = copying !== null
  const [wish, addresses] = await Promise.all([textAt(WISH), keptAddresses()])
  const kept = ADDRESSES.filter((address) => addresses.has(address)).length
  const counts = { kept, files: FILES.length, bytes: BYTES }
  if (isCopying) return { ...counts, state: 'copying' }
  if (wish === 'whole' && kept === FILES.length) return { ...counts, state: 'whole' }
  if (!hasRoom) return { ...counts, state: 'no room' }
  return { ...counts, state: wish === undefined ? 'partial' : 'stopped' }
}

/** Makes this release the one that opens offline. Returns whether files of earlier ones may be left. */
async function storePage(): Promise<boolean> {
  const page = await find(NEXT_PAGE)
  if (page !== undefined) await put(PAGE, page)
  return page !== undefined
}

async function deleteOutdated(): Promise<void> {
  // Another tab may still show an earlier release.
  const tabs = await worker.clients.matchAll({ includeUncontrolled: true })
  if (tabs.filter(({ url }) => url.startsWith(PAGE)).length > 1) return
  const cache = await caches.open(NAME)
  const needed = new Set([...ADDRESSES, PAGE, WISH, LIST])
  for (const name of await olderCaches()) await caches.delete(name)
  for (const address of await keptAddresses()) if (!needed.has(address)) await cache.delete(address)
}

/** Rejects if a file is still missing. The files that have arrived stay. */
async function keepAll(addresses: readonly string[]): Promise<void> {
  const [kept, renews] = await Promise.all([keptAddresses(), isInstalling()])
  // A file without a hash in its name may have changed with the release.
  const missing = addresses.filter((one) => !kept.has(one) || (!isHashed(one) && renews)).values()
  const keepNext = async () => {
    for (const address of missing) await put(address, await download(address))
  }
  const lanes = Array.from({ length: PARALLEL_DOWNLOADS }, keepNext)
  await Promise.allSettled(lanes)
  await Promise.all(lanes)
}

async function download(address: string): Promise<Response> {
  const older = isHashed(address) && (await findInAnyRelease(address))
  if (older) return older
  // The HTTP cache may hold an error from the time of an upload.
  for (const cache of [isHashed(address) ? 'force-cache' : 'default', 'reload'] as const) {
    const response = await fetch(address, { cache, signal: AbortSignal.timeout(DOWNLOAD_MS) })
    if (isFile(response)) return response
  }
  throw new Error(`${address} could not be fetched`)
}

/** Some hosts answer any unknown address with a page. */
const isFile = ({ status, headers }: Response): boolean =>
  status === 200 && !headers.get('content-type')?.includes('html')

const isHashed = (address: string): boolean => address.startsWith(`${PAGE}assets/`)

function isPage({ mode, url }: Request): boolean {
  const { origin, pathname } = new URL(url)
  return mode === 'navigate' && [PAGE, `${PAGE}index.html`].includes(origin + pathname)
}

/** The host's file, which may be newer than the browser's cache. If the network or the host fails, the stored one. */
async function networkFirst(request: Request, address: string): Promise<Response> {
  const cached = await find(address)
  if (cached === undefined) return await fetch(request)
  const fetched = fetch(request, address === PAGE ? { cache: 'no-cache' } : {}).then(
    (response) => (isFailure(response) ? cached : response),
    () => cached,
  )
  return await Promise.race([fetched, after(PATIENCE_MS, cached)])
}

/** The host is down or overloaded. A page that was removed, or that needs a login, is no such failure. */
const isFailure = ({ status }: Response): boolean => status >= 500 || status === 408 || status === 429

async function cacheFirst(event: FetchEvent): Promise<Response> {
  const { request } = event
  const cached = await findInAnyRelease(request.url)
  if (cached !== undefined) return cached
  const response = await fetch(request)
  if (isFile(response)) event.waitUntil(put(request.url, response.clone()))
  return response
}

async function put(address: string, response: Response): Promise<void> {
  // Browsers refuse a redirected response for a navigation.
  const direct = response.redirected ? new Response(response.body, response) : response
  try {
    await (await caches.open(NAME)).put(address, direct)
  } catch (error) {
    if (error instanceof DOMException && error.name === 'QuotaExceededError') hasRoom = false
    throw error
  }
}

/** A host may send `Vary: Origin`, and only the page's requests for scripts carry that header. */
const find = (address: string, cacheName = NAME) => caches.match(address, { cacheName, ignoreVary: true })

const findInAnyRelease = (address: string) => caches.match(address, { ignoreVary: true })

const textAt = async (address: string) => await (await find(address))?.text()

const keptAddresses = async () => new Set((await (await caches.open(NAME)).keys()).map(({ url }) => url))

const olderCaches = async () => (await caches.keys()).filter((name) => name.startsWith(PREFIX) && name !== NAME)

const after = <T>(ms: number, value: T): Promise<T> => new Promise((resolve) => setTimeout(() => resolve(value), ms))
