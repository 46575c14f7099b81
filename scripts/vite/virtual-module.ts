import type { Plugin, Rolldown } from 'vite'

type Load = (this: Rolldown.PluginContext, id: string) => string | Promise<string>

/**
 * The hooks that provide `virtual:NAME`, for each name that the pattern `names` matches. Without their filters, Rolldown
 * would call into JavaScript for every import of the build.
 */
export const virtualModule = (names: string, handler: Load): Pick<Plugin, 'resolveId' | 'load'> => ({
  resolveId: { filter: { id: new RegExp(`^virtual:(${names})$`) }, handler: (source) => `\0${source}` },
  load: { filter: { id: new RegExp(`^.virtual:(${names})$`) }, handler },
})
