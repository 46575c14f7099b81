import type { Page } from '@playwright/test'

/** Delays every message to a worker, as a busy machine does, or only those that contain `word`. */
export async function delayWorkers(page: Page, ms: number, word = ''): Promise<void> {
  await page.addInitScript(
    ([delay, wanted]) => {
      const post = Worker.prototype.postMessage
      Worker.prototype.postMessage = function (...args: unknown[]) {
        const send = () => Reflect.apply(post, this, args)
        if (wanted === '' || JSON.stringify(args[0]).includes(wanted)) setTimeout(send, delay)
        else send()
      }
    },
    [ms, word] as const,
  )
}

/** Delays every script that the page loads. */
export async function delayScripts(page: Page, ms: number): Promise<void> {
  await page.context().route('**/assets/*.js', async (route) => {
    await new Promise((resolve) => setTimeout(resolve, ms))
    await route.fallback()
  })
}

/** No message reaches a worker, also after a reload, until the returned function is called. A long replay is like that. */
export async function holdWorkers(page: Page): Promise<() => Promise<unknown>> {
  const hold = () => {
    const post = Worker.prototype.postMessage
    const held: (() => unknown)[] = []
    Worker.prototype.postMessage = function (...args: unknown[]) {
      held.push(() => Reflect.apply(post, this, args))
    }
    addEventListener('release-workers', () => {
      Worker.prototype.postMessage = post
      for (const send of held.splice(0)) send()
    })
  }
  await Promise.all([page.addInitScript(hold), page.evaluate(hold)])
  return () => page.evaluate(() => dispatchEvent(new Event('release-workers')))
}
