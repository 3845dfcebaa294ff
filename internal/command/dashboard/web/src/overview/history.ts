import { useEffect, useMemo, useRef, useState } from 'preact/hooks'
import type { Change, Fault, History, Mark, State, Trouble } from '../types'
import { useFetch } from '../api'
import { byTime } from '../time'
import { differences, merge } from './replay'

const empty: History = {
  members: [],
  marks: [],
  lines: { start: new Date(0).toISOString(), step: 1, all: [], warnings: [], errors: [] },
}

/** most limits the changes that the page remembers by itself. */
const most = 5000

export interface Period {
  from: number
  to: number
  live: boolean
}

/**
 * useHistory returns what happened in a period. VictoriaLogs gets records some seconds late, so the page adds the
 * changes that it has seen itself.
 */
export function useHistory(state: State, period: Period): { history: History; trouble?: Trouble } {
  const seen = useRef<{ last?: State; changes: Change[] }>({ changes: [] })
  useMemo(() => {
    const { last, changes } = seen.current
    if (last !== state && !state.trouble) {
      const fresh = differences(last?.components ?? [], state.components, Date.now())
      seen.current = { last: state, changes: [...changes, ...fresh].slice(-most) }
    }
  }, [state])
  const { from, to, live } = period
  const time = (at: number) => encodeURIComponent(new Date(at).toISOString())
  const past = live ? `span=${Math.round((to - from) / 1000)}` : `from=${time(from)}&to=${time(to)}`
  const { data, trouble } = useFetch<History>(`/api/history?${past}`, live ? 5000 : 0)
  const found = data ?? empty
  const members = useMemo(() => merge(found.members, seen.current.changes), [found, state])
  const marks = useMemo(() => [...found.marks, ...recent(state.faults, found.marks)].sort(byTime), [found, state])
  return { history: { ...found, members, marks }, trouble }
}

/** recent returns marks for active faults that VictoriaLogs does not have yet. */
const recent = (faults: Fault[], marks: Mark[]): Mark[] =>
  faults
    .map((fault) => ({ ...fault, text: `fault ${fault.name}:` }))
    .filter(
      ({ active, text }) => active && !marks.some((mark) => mark.event === 'FaultActive' && mark.text.startsWith(text)),
    )
    .map(({ started, text, message }) => ({ time: started ?? '', event: 'FaultActive', text: `${text} ${message}` }))
    .filter((mark) => mark.time)

/** useNow returns the time, and renders the component every second while it is live. */
export function useNow(live: boolean): number {
  const [now, setNow] = useState(Date.now())
  useEffect(() => {
    if (!live) return undefined
    setNow(Date.now())
    const timer = setInterval(() => setNow(Date.now()), 1000)
    return () => clearInterval(timer)
  }, [live])
  return now
}
