import { expect, it } from 'vitest'
import { tooNewIn } from './too-new.ts'

it.each([
  ['css', '.a{--tint:oklch(from currentColor .935 calc(c * .23) h)}', 'oklch(from'],
  ['css', '.a{anchor-name:--a}', 'anchor-name:'],
  ['css', '.a{justify-content:safe center}', 'justify-content:safe'],
  ['css', '@starting-style{.a{opacity:0}}', '@starting-style'],
  ['css', 'details:open{color:red}', ':open'],
  ['js', 'h(`path`,{fill:`light-dark(#fff, #69708a)`})', 'light-dark('],
  ['js', 'e=`oklch(from red 0.78 c h)`', 'oklch(from'],
  ['js', 'h(`p`,{style:{fieldSizing:e}})', 'fieldSizing:'],
  ['js', 'Promise.withResolvers()', 'Promise.withResolvers'],
  ['js', 'AbortSignal.any(e)', 'AbortSignal.any'],
  ['js', 'e.checkVisibility()', '.checkVisibility('],
  ['js', 'requestIdleCallback(e)', 'requestIdleCallback'],
  ['js', 'new URLPattern', 'URLPattern'],
] as const)('finds in %s: %s', (kind, code, name) => {
  expect(tooNewIn(code, kind).get(name)).toContain('safari 17')
})

it('does not count a partial implementation as support', () => {
  expect([...tooNewIn('h(`div`,{popover:`auto`})', 'js')]).toEqual([['popover:auto', ['safari_ios 17']]])
  expect(tooNewIn('h(`div`,{popover:`manual`})', 'js').size).toBe(0)
  expect(tooNewIn('e.requestFullscreen()', 'js').get('.requestFullscreen(')).toEqual(['safari_ios 17'])
})

it('accepts what the oldest browsers have', () => {
  expect(tooNewIn('.a:hover{height:9dvh;fill:color-mix(in oklab,red,oklch(.5 0 0))}', 'css').size).toBe(0)
  expect(tooNewIn('URL.canParse(e)&&t.showPopover(),structuredClone(n.toSorted())', 'js').size).toBe(0)
})

it('does not take a minified class for an interface', () => {
  expect(tooNewIn('throw new ML(e)', 'js').size).toBe(0)
})
