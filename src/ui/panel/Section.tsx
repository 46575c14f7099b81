import type { ReactNode } from 'react'

interface SectionProps {
  title?: ReactNode
  /** Makes it a named region for screen readers. */
  label?: string
  className?: string
  children: ReactNode
}

/** A part of a panel. */
export const Section = ({ title, label, className = '', children }: SectionProps) => (
  <section className={`section ${className}`} aria-label={label}>
    {title !== undefined && <h3 className="section-title">{title}</h3>}
    {children}
  </section>
)
