import { createHash } from 'node:crypto'
import { FRAME_SCRIPT } from './box-frame.ts'

/** Allowed sources by CSP directive. Everything else is blocked. */
export type Sources = Readonly<Record<string, readonly string[]>>

/** Policy for the normal build: its own files, generated images, blob workers for user programs, and itself in a frame for slides. */
export const FOLDER: Sources = {
  'script-src': ["'self'", FRAME_SCRIPT],
  'style-src': ["'self'"],
  'img-src': ["'self'", 'data:', 'blob:'],
  'media-src': ['blob:'],
  'font-src': ["'self'"],
  'connect-src': ["'self'"],
  'worker-src': ["'self'", 'blob:'],
  'frame-src': ["'self'"],
  'manifest-src': ["'self'"],
}

/** Policy for the single-file build: inline content and the unpacked `code` and `styles` by hash, and blob workers. */
export const singleSources = (code: string, styles: string): Sources => ({
  'script-src': [FRAME_SCRIPT, hashOf(code)],
  'style-src': [hashOf(styles)],
  'img-src': ['data:', 'blob:'],
  'media-src': ['blob:'],
  'font-src': ['data:'],
  'frame-src': ["'self'"],
  'worker-src': ['blob:'],
})

/**
 * Inserts a Content-Security-Policy tag. Inline scripts and styles are allowed by hash; event handler and style
 * attributes are not. `base-uri` and `form-action` do not fall back to `default-src`.
 */
export function withPolicy(html: string, sources: Sources): string {
  const directives = {
    'default-src': ["'none'"],
    ...sources,
    'script-src': [...(sources['script-src'] ?? []), ...hashesOf(html, SCRIPTS)],
    'style-src': [...(sources['style-src'] ?? []), ...hashesOf(html, STYLES)],
    'base-uri': ["'none'"],
    'form-action': ["'none'"],
  }
  const policy = Object.entries(directives).map(
    ([name, from]) => `${name} ${from.length > 0 ? from.join(' ') : "'none'"}`,
  )
  const tag = `<meta http-equiv="Content-Security-Policy" content="${policy.join('; ')}" />`
  return html.replace(CHARSET, (found) => `${found}\n    ${tag}`)
}

/** A policy applies only to what follows it, so it goes right after the charset, which must come first. */
const CHARSET = /<meta charset="utf-8" \/>/
const SCRIPTS = /<script(?![^>]*\ssrc=)[^>]*>([^]*?)<\/script>/g
const STYLES = /<style[^>]*>([^]*?)<\/style>/g

const hashesOf = (html: string, tags: RegExp): string[] => [...html.matchAll(tags)].map(([, text = '']) => hashOf(text))

const hashOf = (text: string): string => `'sha256-${createHash('sha256').update(text).digest('base64')}'`
