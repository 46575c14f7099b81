import { connect, createServer, type Server, type Socket } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { LOOPBACK } from '../suite.ts'

interface Link {
  /** One way, in milliseconds. */
  delay: number
  isCut(): boolean
}

/**
 * Stands before a member's peer port, and delays or holds the bytes of both directions. Raft's requests name their
 * sender's peer port in a header. Probes and version checks name none, and pass at once.
 */
export function startProxy(port: number, target: number, linkFrom: (port: number) => Link): Server {
  return createServer({ noDelay: true }, (caller) => {
    const member = connect({ port: target, host: LOOPBACK, noDelay: true })
    let link: Link = { delay: 0, isCut: () => false }
    // A connection that began with a probe may carry Raft's messages later.
    caller.on('data', (bytes) => {
      const sender = /^X-PeerURLs: \S+:(\d+)/im.exec(bytes.toString('latin1'))?.[1]
      if (sender !== undefined) link = linkFrom(Number(sender))
    })
    relay(caller, member, () => link)
    relay(member, caller, () => link)
  }).listen(port, LOOPBACK)
}

/** A cut is silent. As with TCP, the bytes arrive once it heals, unless either end has given up. */
function relay(from: Socket, to: Socket, link: () => Link): void {
  let queue = Promise.resolve()
  const later = (deliver: () => void): void => {
    const travel = link().delay > 0 ? sleep(link().delay) : null
    const arrive = async (): Promise<void> => {
      await travel
      const wasHeld = link().isCut()
      while (link().isCut() && !to.destroyed) await sleep(200)
      if (to.destroyed || (wasHeld && from.destroyed)) to.destroy()
      else deliver()
    }
    queue = queue.then(arrive)
  }
  from.on('data', (bytes) => later(() => to.write(bytes)))
  from.on('close', () => later(() => to.end()))
  // Killed members reset their connections, and `close` follows.
  from.on('error', () => undefined)
}
