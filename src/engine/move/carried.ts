import { canonical } from '../../check/plain.ts'
import type { AnyLab } from '../../features/definition/definition.ts'
import type { LabTypes } from '../../kernel/types.ts'

/**
 * Equal for two messages that carry the same. If the lab names a message's data, the other fields do not count, because
 * one that holds the time of sending would differ after any move.
 */
export function carriedBy(lab: AnyLab, message: LabTypes['message']): string {
  const payload = lab.payload?.(message)
  return canonical(payload ? [message.type, lab.label(message), lab.hue(message), payload] : message)
}
