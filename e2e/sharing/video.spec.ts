import { readFile } from 'node:fs/promises'
import { expect, test } from '../support/lab-page.ts'

test('a stretch is saved as a GIF of 16:9 on a phone too, and the page is as it was', async ({ lab, page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await lab.open('?scenario=raft/intro')
  await lab.seek(300)
  const fingerprint = await lab.fingerprint()
  await page.keyboard.press('s')
  const video = page.getByRole('region', { name: 'Video' })
  await video.getByLabel('From').fill('soon')
  await video.getByRole('button', { name: 'GIF' }).click()
  await expect(video.getByRole('status')).toContainText('From: expected a time with its unit')
  await video.getByLabel('From').fill('0')
  await video.getByRole('button', { name: 'GIF' }).click()
  await video.getByRole('button', { name: 'Cancel' }).click()
  await expect(video.getByRole('status')).toHaveText('Cancelled. Nothing was saved.')

  await video.getByLabel('Speed').fill('0,6')
  const coming = page.waitForEvent('download')
  await video.getByRole('button', { name: 'GIF' }).click()
  const gif = await readFile(await (await coming).path())
  expect([gif.toString('latin1', 0, 6), gif.readUInt16LE(6), gif.readUInt16LE(8)]).toEqual(['GIF89a', 960, 540])
  const frames = await page.evaluate(async (bytes) => {
    const decoder = new ImageDecoder({ data: Uint8Array.from(atob(bytes), (c) => c.charCodeAt(0)), type: 'image/gif' })
    await decoder.tracks.ready
    return decoder.tracks.selectedTrack?.frameCount
  }, gif.toString('base64'))
  expect(frames).toBe(10)
  await page.keyboard.press('Escape')
  expect(await lab.fingerprint()).toBe(fingerprint)
  await expect(lab.server('n1')).toBeInViewport()
})

test('a frame shows its own instant, wherever it comes in the video @release', async ({ lab, page }) => {
  await lab.open('?lab=raft&sandbox')
  await lab.seek(1_000)
  await lab.dispatch({ type: 'crash', process: 'n2' })
  await lab.seek(30_000)
  const changedPixels = await page.evaluate(async () => {
    const lastFrame = async (fromMs: number, toMs: number, frames: number) => {
      const speed = (toMs - fromMs) / (frames * 50)
      const gif = await window.netsplit.render({ format: 'gif', fromMs, toMs, speed, caption: '' })
      const decoder = new ImageDecoder({ data: await gif.arrayBuffer(), type: 'image/gif' })
      const pen = new OffscreenCanvas(960, 540).getContext('2d')!
      pen.drawImage((await decoder.decode({ frameIndex: frames - 1 })).image, 0, 0)
      return pen.getImageData(0, 0, 960, 540).data.filter((_, i) => i % 4 === 1)
    }
    const late = await lastFrame(0, 20_000, 27)
    const changedIn = (other: Uint8ClampedArray) => late.filter((green, i) => Math.abs(green - other[i]!) > 40).length
    return { same: changedIn(await lastFrame(19_999, 20_000, 2)), earlier: changedIn(await lastFrame(899, 900, 2)) }
  })
  expect(changedPixels.same).toBeLessThan(changedPixels.earlier / 10)
})

test('a link plays from the beginning, presents, or is embedded @release', async ({ lab, page }) => {
  await lab.open('?lab=raft')
  await lab.seek(2_000)
  await lab.dispatch({ type: 'crash', process: 'n2' })
  await lab.advance(500)
  const fingerprint = await lab.fingerprint()
  await page.keyboard.press('s')
  const part = page.getByRole('region', { name: 'Link' })
  await part.getByRole('button', { name: 'Embed code' }).click()
  await expect(part.getByRole('textbox', { name: 'Embed code' })).toHaveValue(
    /^<iframe src="[^"]+\?embed#run=[^"]+" title=/,
  )
  await part.getByRole('button', { name: 'From the beginning' }).click()
  await part.getByRole('button', { name: 'Presentation' }).click()
  const link = await part.getByRole('textbox', { name: 'Link' }).inputValue()

  const other = await page.context().newPage()
  await other.goto(link)
  await expect(other.locator('[data-presenting]')).toBeAttached()
  const state = await other.evaluate(() => window.netsplit.state())
  expect(state.playing && state.atMs < 2_000).toBe(true)
  await other.evaluate(() => window.netsplit.seek(2_500))
  expect(await other.evaluate(() => window.netsplit.fingerprint())).toBe(fingerprint)
})
