import { PROTOCOL, type FromLab, type LabState, type Request, type LabMessage } from './protocol.ts'

/** The host page's connection to a lab in an iframe. */
export class LabLink {
  readonly #frame: HTMLIFrameElement
  readonly #hear: (told: LabMessage) => void
  readonly #answers = new Map<string, { done(state: LabState): void; failed(error: Error): void }>()
  /** Requests made before the lab was ready. */
  #early: Sent[] = []
  #asked = 0
  #subscription: Extract<Request, { type: 'subscribe' }> | null = null
  #ready = false
  #heard = false

  constructor(frame: HTMLIFrameElement, hear: (told: LabMessage) => void) {
    this.#frame = frame
    this.#hear = hear
    window.addEventListener('message', this.#onMessage)
  }

  get ready(): boolean {
    return this.#ready
  }

  /** Whether the frame has identified itself as Netsplit. */
  get heard(): boolean {
    return this.#heard
  }

  /** Resolves after the lab has rendered, or rejects with its error. Requests are queued until the lab is ready. */
  request(request: Request): Promise<LabState> {
    const id = String(++this.#asked)
    const answer = new Promise<LabState>((done, failed) => this.#answers.set(id, { done, failed }))
    if (request.type === 'subscribe') this.#subscription = request
    if (this.#ready) this.#post({ id, ...request })
    else if (request.type !== 'subscribe') this.#early.push({ id, ...request })
    return answer
  }

  close(): void {
    window.removeEventListener('message', this.#onMessage)
    for (const { failed } of this.#answers.values()) failed(new Error('the lab was taken off the page'))
    this.#answers.clear()
  }

  readonly #onMessage = ({ data, origin, source }: MessageEvent<unknown>): void => {
    if (source !== this.#frame.contentWindow || origin !== originOf(this.#frame) || !isFromLab(data)) return
    const { re, ...told } = data
    this.#heard = true
    // After a startup error, the host can still open something else.
    if (told.type === 'ready' || (told.type === 'error' && re === undefined && !this.#ready)) this.#begin()
    const waiting = re === undefined ? undefined : this.#answers.get(re)
    if (re !== undefined) this.#answers.delete(re)
    if (told.type === 'error') waiting?.failed(new Error(told.text))
    else if (told.type === 'state') waiting?.done(told)
    this.#hear(told)
  }

  /** Also runs when the frame reloads. */
  #begin(): void {
    this.#ready = true
    if (this.#subscription !== null) this.#post(this.#subscription)
    for (const request of this.#early.splice(0)) this.#post(request)
  }

  #post(request: Sent): void {
    const origin = originOf(this.#frame)
    // A page from disk has no origin to name.
    this.#frame.contentWindow?.postMessage({ netsplit: PROTOCOL, ...request }, origin === 'null' ? '*' : origin)
  }
}

type Sent = Request & { id?: string }

/** The origin of this page as a lab in it must allow it. */
export const ownOrigin = (): string => (location.protocol === 'file:' ? 'null' : location.origin)

/** The origin as message events report it: `null` for `file:` pages. */
function originOf(frame: HTMLIFrameElement): string {
  const { protocol, origin } = new URL(frame.src, document.baseURI)
  return protocol === 'file:' ? 'null' : origin
}

const TOLD: readonly string[] = ['loading', 'ready', 'state', 'event', 'verdict', 'error']

/** The frame is trusted, so only the protocol version and the message type are checked. */
function isFromLab(data: unknown): data is FromLab {
  if (typeof data !== 'object' || data === null) return false
  const { netsplit, type } = data as Partial<Record<string, unknown>>
  return netsplit === PROTOCOL && typeof type === 'string' && TOLD.includes(type)
}
