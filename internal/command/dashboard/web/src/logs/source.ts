import { useEffect, useRef, useState } from 'preact/hooks'
import type { LogLine, LogPage, Tail, Trouble } from '../types'
import { Failure, fetchJSON, useStream } from '../api'
import { append, continues, most, prepend } from './list'

interface Loaded {
  lines: LogLine[]
  /** before and after are set if there are further lines. */
  before: boolean
  after: boolean
}

export interface Source extends Loaded {
  loading: boolean
  trouble?: Trouble
  note?: string
  /** skipped is how many lines a second were too many to show. */
  skipped: number
  older: () => void
  newer: () => void
}

const nothing: Loaded = { lines: [], before: false, after: false }

/**
 * useLines loads the lines that a filter selects: those around a moment, or without one the newest, which it follows.
 */
export function useLines(filter: string, at: string, follow: boolean): Source {
  const [loaded, setLoaded] = useState(nothing)
  const [trouble, setTrouble] = useState<Trouble>()
  const [note, setNote] = useState<string>()
  const [skipped, setSkipped] = useState(0)
  const [loading, setLoading] = useState(true)
  const [streams, setStreams] = useState(0)
  const round = useRef(0)
  const live = !at && follow

  const request = async (parameters: string, use: (page: LogPage, before: Loaded) => Loaded) => {
    const own = round.current
    setLoading(true)
    try {
      const page = await fetchJSON<LogPage>(`/api/logs?${filter}&${parameters}`)
      if (own === round.current) setLoaded((before) => use(page, before))
      setTrouble(undefined)
    } catch (error) {
      if (error instanceof Failure && own === round.current) setTrouble(error.trouble)
    }
    if (own === round.current) setLoading(false)
  }

  useEffect(() => {
    round.current++
    setLoaded(nothing)
    setNote(undefined)
    if (live) return
    const where = at ? `around=${encodeURIComponent(at)}&limit=400` : 'limit=400'
    void request(where, ({ lines, more }) => ({ lines, before: at ? lines.length > 0 : more, after: Boolean(at) }))
  }, [filter, at, live])

  const failed = useStream<Tail>(live ? `/api/tail?${filter}&stream=${streams}` : '', (tail) => {
    setLoading(false)
    if (tail.note) setNote(tail.note)
    setTrouble(tail.trouble)
    setSkipped(tail.skipped ?? 0)
    setLoaded((present) => {
      if (tail.trouble || present.after) return present // the newest lines were dropped while older ones are read
      const all = tail.first && !continues(present.lines, tail.lines) ? [] : present.lines
      const before = !all.length || present.before || all.length + tail.lines.length > most
      return { lines: append(all, tail.lines), before, after: false }
    })
  })

  const time = (line?: LogLine) => encodeURIComponent(line?.time ?? '')
  return {
    ...loaded,
    loading,
    trouble: trouble ?? failed,
    note,
    skipped,
    older: () => {
      if (loading || !loaded.before) return
      const edge = loaded.lines[0]
      void request(`to=${time(edge)}&limit=400`, (page, { lines, after }) => ({
        lines: prepend(lines, page.lines),
        before: page.more,
        after: after || lines.length + page.lines.length > most,
      }))
    },
    newer: () => {
      if (loading || !loaded.after) return
      void request(`from=${time(loaded.lines.at(-1))}&order=oldest&limit=400`, (page, { lines, before }) => {
        if (live && !page.more) {
          setStreams((count) => count + 1) // it begins with the newest lines
          return nothing
        }
        return {
          lines: append(lines, page.lines),
          before: before || lines.length + page.lines.length > most,
          after: page.more,
        }
      })
    },
  }
}
